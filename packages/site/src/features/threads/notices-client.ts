/** Updates the review notices on a page that's about several chapters. A chapter's discussion updates its own. */
import { fetchAllReviews } from "./api.ts";
import { showReviews } from "./review-status.ts";

showReviews(await fetchAllReviews());
