/* Two threads wait for each other in loops of different lengths, which call the same function. */
#include "show.h"

static volatile int turn;

static int is_turn(int wanted) { return turn == wanted; }

static void *answer(void *unused) {
  for (int mine = 1; mine < 40; mine += 2) {
    while (!is_turn(-1) && !is_turn(-2) && !is_turn(-3) && !is_turn(mine)) {}
    turn++;
  }
  return NULL;
}

int main(void) {
  pthread_t other;
  pthread_create(&other, NULL, answer, NULL);
  for (int mine = 2; mine <= 40; mine += 2) {
    turn++;
    while (!is_turn(mine)) {}
  }
  SHOW(turn);
}
