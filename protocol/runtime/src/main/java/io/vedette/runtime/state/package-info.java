/** The common form of all protocol state machines. */
package io.vedette.runtime.state;
