/** What every process owes to the machine that runs it. */
package io.vedette.runtime.process;
