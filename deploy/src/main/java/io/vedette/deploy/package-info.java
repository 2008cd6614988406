/**
 * The entry point of the command-line tools, {@link io.vedette.deploy.DeployMain}, and the logging
 * configuration of all processes, {@link io.vedette.deploy.ProcessLog}.
 */
package io.vedette.deploy;
