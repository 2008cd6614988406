/**
 * Scripts and functions: EVAL, SCRIPT, FCALL, FUNCTION. A script is a client of a kind: it reaches
 * data only by commands, through {@link io.vedette.node.subsystem.script.ScriptPort}.
 */
package io.vedette.node.subsystem.script;
