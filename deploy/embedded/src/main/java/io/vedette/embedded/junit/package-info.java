/** The JUnit extension of the embedded cluster. */
package io.vedette.embedded.junit;
