/** The commands that the proxy answers itself, and the users and statistics behind them. */
package io.vedette.node.proxy.local;
