import Foundation
import Glibc

/// Starts a program that works on files for a service.
public enum ExternalProgram {
    /// Starts a program with its output in a new file and none of our descriptors or environment.
    ///
    /// - Returns: the ID of the process, which the caller must wait for; nil if it could not be started.
    public static func start(_ words: [String], output: String) -> Int32? {
        guard let path = words.first else { return nil }
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0)
        posix_spawn_file_actions_addopen(&actions, 1, output, O_WRONLY | O_CREAT | O_EXCL, 0o600)
        posix_spawn_file_actions_addopen(&actions, 2, "/dev/null", O_WRONLY, 0)
        // Closing what is not open is no error, so the highest one and some that are opened meanwhile.
        let open = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd"))?.compactMap { Int32($0) }.max() ?? 255
        for file in 3...(open + 64) { posix_spawn_file_actions_addclose(&actions, file) }
        // Threads of ours may hold signals back, and a child inherits that.
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        var none = sigset_t()
        var all = sigset_t()
        sigemptyset(&none)
        sigfillset(&all)
        posix_spawnattr_setsigmask(&attributes, &none)
        posix_spawnattr_setsigdefault(&attributes, &all)
        posix_spawnattr_setflags(&attributes, Int16(Int(POSIX_SPAWN_SETSIGMASK) | Int(POSIX_SPAWN_SETSIGDEF)))
        var child = pid_t()
        let arguments = words.map { strdup($0) } + [nil]
        let environment = [strdup("LC_ALL=C.UTF-8"), strdup("PATH=/usr/bin:/bin"), nil]
        defer { for text in arguments + environment { free(text) } }
        return posix_spawn(&child, path, &actions, &attributes, arguments, environment) == 0 ? child : nil
    }
}
