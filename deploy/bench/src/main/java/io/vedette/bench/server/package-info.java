/** The servers that are measured side by side, and where they keep their files. */
package io.vedette.bench.server;
