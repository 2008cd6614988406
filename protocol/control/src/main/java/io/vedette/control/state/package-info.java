/**
 * The state that a process changes at runtime and keeps across restarts, such as users and
 * settings.
 */
package io.vedette.control.state;
