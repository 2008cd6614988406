/*
 * Part of failover.pml. Gives equivalent states one representation, which keeps the search small.
 * It contains no rule of the product.
 */

inline order(a, b) {
  if
  :: a > b -> j = a; a = b; b = j
  :: else
  fi
}

#define IS_HELD(v) (journal[0] == v || journal[1] == v || journal[2] == v \
  || known[0] == v || known[1] == v || known[2] == v || offered == v)
#define RENUMBER(number) number = number - (number > i)

/* Resets the values that no later step can read. */
inline forgetDetails() {
  offered = (journal[0] == NONE -> offered : NONE);
  /* A sentinel that is behind matters only if another one can lose its journal. */
  if
  :: journal[0] != NONE && journal[1] == journal[2] && (hasSentinelFailed || faults == FAULTS) ->
    journal[0] = journal[2]
  :: else
  fi;
  /* No decision starts from a version older than this one. */
  base = (journal[0] == NONE -> journal[1] : journal[0]);
  offered = (offered == NONE -> NONE : MAX(offered, base));
  for (i : 0 .. COPIES - 1) {
    known[i] = (known[i] <= base && !IS_MASTER(i) -> NONE : known[i])
  }
  for (i : 1 .. base - 1) {
    history[i].trusted = 0
  }
  /* These matter only for a later crash. */
  if
  :: faults == FAULTS -> fsynced = 0; isAfterCheckpoint = false; writeEpoch = writeEpoch > 0
  :: else
  fi
}

inline dropUnusedVersions() {
  i = newest;
  do
  :: i == NONE -> break
  :: i != NONE && IS_HELD(i) -> i--
  :: else ->
    for (j : i .. newest) { assign(history[j], history[j + 1]) }
    newest--;
    for (j : 0 .. 2) { RENUMBER(journal[j]); RENUMBER(known[j]) }
    RENUMBER(offered);
    i--
  od
}

inline dropUnusedEpochs() {
  best = lastEpoch;
  usedEpochs = 1 << writeEpoch;
  for (i : 1 .. newest) {
    usedEpochs = usedEpochs | 1 << history[i].epoch;
    best = (history[i].isMasterRunning && history[i].epoch < best -> history[i].epoch : best)
  }
  for (i : 0 .. COPIES - 1) {
    /* A fence matters only while a master of an earlier epoch runs. */
    promised[i] = (promised[i] <= best -> dataEpoch[i] : promised[i]);
    usedEpochs = usedEpochs | 1 << dataEpoch[i] | 1 << promised[i]
  }
  i = lastEpoch;
  do
  :: i == 0 -> break
  :: i != 0 && HAS(usedEpochs, i) -> i--
  :: else ->
    for (j : 1 .. newest) { RENUMBER(history[j].epoch) }
    for (j : 0 .. 2) { RENUMBER(dataEpoch[j]); RENUMBER(promised[j]) }
    RENUMBER(writeEpoch);
    lastEpoch--;
    i--
  od;
  usedEpochs = 0
}

#define RANK(c) ((history[newest].master == (c)) << 12 | POSITION(c) << 4 | HAS(intact, c) << 3 \
  | HAS(history[newest].voters, c) << 2 | HAS(history[newest].trusted, c) << 1 \
  | HAS(history[newest].next, c))
#define SWAP(array) j = array[copy]; array[copy] = array[copy + 1]; array[copy + 1] = j
#define SWAP_BITS(set) set = set ^ (3 * (HAS(set, copy) ^ HAS(set, copy + 1)) << copy)

/* Copies are interchangeable too. This is a bubble sort. */
inline sortCopies() {
  copy = 0;
  do
  :: copy == COPIES - 1 -> break
  :: copy < COPIES - 1 && RANK(copy) < RANK(copy + 1) ->
    SWAP(data); SWAP(dataEpoch); SWAP(promised); SWAP(known);
    SWAP_BITS(intact); SWAP_BITS(fsynced); SWAP_BITS(successor);
    for (i : 1 .. newest) {
      SWAP_BITS(history[i].voters); SWAP_BITS(history[i].next); SWAP_BITS(history[i].trusted);
      j = history[i].master;
      history[i].master = (j == copy -> j + 1 : (j == copy + 1 -> copy : j))
    }
    copy = 0
  :: else -> copy++
  od
}

inline normalize() {
  order(journal[0], journal[1]);
  order(journal[1], journal[2]);
  order(journal[0], journal[1]);
  forgetDetails();
  dropUnusedVersions();
  dropUnusedEpochs();
#ifdef SORT_COPIES
  sortCopies();
#endif
  skip /* a d_step cannot end with a loop */
}
