import type { Recording } from "@fieldbook/playground";
import type { Markup } from "../../drawing/dashboard/markup.ts";
import { drawStaticServiceMap } from "../../drawing/dashboard/service-map.ts";
import { buildDiagram } from "../playground/diagram.ts";
import type { VersionedRecording } from "../playground/experiment.ts";
import { describeResponses, drawRecordingChart } from "../playground/experiment-view.ts";

/** @param original The run without the fix, if `run` has it. */
export const drawIncidentChart = (run: Recording, original: Recording | undefined, second: number): Markup =>
  drawRecordingChart(run, second, original && { recording: original, name: "without the fix" });

export const describeSecond = (recording: Recording, second: number): string =>
  `${describeResponses(recording, second)}.`;

/** The width is that of the text column, and matches the breakpoint in `incident.css`. */
export const drawIncidentMap = (recording: VersionedRecording, second: number): Markup =>
  drawStaticServiceMap(buildDiagram(recording.model, { recording, second }), 580);
