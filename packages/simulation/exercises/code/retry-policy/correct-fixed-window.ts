import { exercise, giveUp } from "fieldbook/exercises";

// Called when an attempt fails. Return the delay before the next attempt in ms, or giveUp.
export const policy = exercise("retry-policy", {
  retry({ now, memory }) {
    const second = Math.floor(now / 1000);
    if (memory.second !== second) {
      memory.second = second;
      memory.used = 0;
    }
    memory.used = (memory.used ?? 0) + 1;
    return memory.used > 8 ? giveUp : 100;
  },
});
