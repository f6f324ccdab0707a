import type { Chapter } from "@fieldbook/content";
import { describeNotice } from "../../shared/review-notices.ts";
import type { ChapterReview, ReviewNotice } from "../../shared/review-notices.ts";
import { escapeHtml } from "../html.ts";

export const toChapterReview = ({ id, review }: Chapter): ChapterReview => ({ id, day: review?.day });

export const renderReviewNotice = (notice: ReviewNotice): string =>
  `<span data-review-notice="${escapeHtml(JSON.stringify(notice))}">${escapeHtml(describeNotice(notice))}</span>`;
