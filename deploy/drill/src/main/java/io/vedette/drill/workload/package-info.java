/**
 * The clients of the chaos drill, which send operations through the proxy and verify what they read
 * back. Start with {@link io.vedette.drill.workload.ChaosLoad}, which runs the {@link
 * io.vedette.drill.workload.ChaosClient}s.
 */
package io.vedette.drill.workload;
