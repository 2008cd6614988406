/**
 * Durable and atomic file updates that survive a crash or power loss. Start with {@link
 * io.vedette.runtime.file.DurableFile}; {@link io.vedette.runtime.file.SharedFile} handles files
 * that the operator also manages, and {@link io.vedette.runtime.file.OwnedFile} those that only the
 * process writes.
 */
package io.vedette.runtime.file;
