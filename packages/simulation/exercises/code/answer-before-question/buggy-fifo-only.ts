import { exercise } from "fieldbook/exercises";

// `shown` and `message.seen` count messages by member: [2, 0, 1] is two from member 0 and one from member 2.
export const chat = exercise("answer-before-question", {
  // Can this message be shown now? If not, it waits and this is called again later.
  mayShow(shown, message) {
    return message.seen[message.sender] === shown[message.sender]! + 1;
  },
});
