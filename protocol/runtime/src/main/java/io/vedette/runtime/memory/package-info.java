/** The memory budgets of a process, and the ledger that enforces them. */
package io.vedette.runtime.memory;
