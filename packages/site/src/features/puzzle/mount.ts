import { mountCards } from "../stage/mount-cards.ts";
import { puzzleSubject } from "./subject.ts";

mountCards(puzzleSubject);
