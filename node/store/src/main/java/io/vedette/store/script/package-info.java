/**
 * Script metadata. {@code ScriptHeader} and {@code LibraryHeader} parse the shebang line of scripts
 * and function libraries, and {@code ScriptReplication} replicates the script cache.
 */
package io.vedette.store.script;
