/** The checks of the chaos drill. They judge what clients observed, and do no I/O. */
package io.vedette.drill.check;
