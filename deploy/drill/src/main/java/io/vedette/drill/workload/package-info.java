/** The clients of the chaos drill: what they send through the proxy, and what they read back. */
package io.vedette.drill.workload;
