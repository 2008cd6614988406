/** The connections that both kinds of sentinel keep to what they watch. */
package io.vedette.sentinel.socket;
