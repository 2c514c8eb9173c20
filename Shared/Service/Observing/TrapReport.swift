import Glibc
import Kernel
import Logging

/// Says in the log what the process was working on when it trapped. The backtrace behind that line is the runtime's (`SWIFT_BACKTRACE`).
enum TrapReport {
    private struct Installed {
        let logger: Logger
        /// The previous handler of each signal: the runtime's, or none.
        var earlier: [Int32: sigaction] = [:]
    }

    // Written once, before any work begins; a handler of signals cannot wait for a lock.
    nonisolated(unsafe) private static var installed: Installed?

    /// Only the first call of a process does anything.
    ///
    /// Swift traps by an illegal instruction, on ARM by a breakpoint, and never within the allocator: so the handler may write a line
    /// like any other code. That does not hold for the signals of broken memory, which are left to the runtime.
    static func install(_ logger: Logger) {
        guard installed == nil else { return }
        installed = Installed(logger: logger)
        for number in [SIGILL, SIGTRAP] {
            var ours = sigaction()
            var earlier = sigaction()
            ours.sa_flags = SA_SIGINFO
            ours.__sigaction_handler.sa_sigaction = { number, info, _ in
                TrapReport.report(number, wasSent: (info?.pointee.si_code ?? 0) <= 0)
            }
            sigaction(number, &ours, &earlier)
            installed?.earlier[number] = earlier
        }
    }

    /// Logs the task's work and restores the earlier handler, under which the instruction traps again.
    ///
    /// It runs on the thread that trapped, so within its task.
    private static func report(_ number: Int32, wasSent: Bool) {
        let work = Underway.work ?? "no request and no message"
        installed?.logger.critical("the process has trapped", metadata: ["work": .string(work)])
        var earlier = installed?.earlier[number] ?? sigaction()
        sigaction(number, &earlier, nil)
        if wasSent { raise(number) }
    }
}
