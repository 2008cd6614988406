/**
 * Durable and atomic file updates that survive a crash or power loss. Start with {@link
 * io.vedette.runtime.file.DurableFile}; {@link io.vedette.runtime.file.SharedFile} handles files
 * that the operator also manages.
 */
package io.vedette.runtime.file;
