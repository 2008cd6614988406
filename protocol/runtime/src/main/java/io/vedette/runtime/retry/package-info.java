/** The delays between retries. */
package io.vedette.runtime.retry;
