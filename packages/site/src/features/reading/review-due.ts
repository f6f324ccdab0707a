/** Shows how many days overdue a review or a test is. This runs in the browser because the page may have been built long ago. */
import { markIfOverdue } from "../../shared/overdue.ts";

for (const time of document.querySelectorAll<HTMLTimeElement>("time[data-review-due], time[data-test-due]"))
  markIfOverdue(time);
