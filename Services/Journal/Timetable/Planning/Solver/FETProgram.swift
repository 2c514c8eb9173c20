import Foundation
import Glibc
import Tables

/// FET's command-line program, which runs as a child process with limits on its processor time, memory and files.
struct FETProgram: Sendable {
    /// FET cannot run on this machine. A school without a solution is no failure.
    struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    /// The result of one run.
    struct Answer: Sendable {
        /// The slots by the activities' indices. A stopped run gives the most that it ever placed, and a refused file gives none.
        var slots: [Int: Int] = [:]
        var processorSeconds: Double = 0
    }

    /// The limit of the address space. It counts toward the memory of Journal's unit.
    static let memoryBytes: Int = 256 << 20
    private static let fileBytes: Int = 64 << 20
    private static let unwantedTimetables: [String] = [
        "statistics", "dayshorizontal", "daysvertical", "timehorizontal", "timevertical", "subgroups", "teachers",
    ]

    let path: String

    /// Looks for `fet-cl` in the folders of a search path.
    static func installed(in folders: String = ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin") -> FETProgram? {
        let paths: [String] = folders.split(separator: ":").filter { $0.hasPrefix("/") }.map { "\($0)/fet-cl" }
        return paths.first(where: FileManager.default.isExecutableFile).map(FETProgram.init)
    }

    /// Returns what a POSIX clock shows, or zero if its process has ended.
    static func seconds(on clock: clockid_t) -> Double {
        withUnsafeTemporaryAllocation(of: timespec.self, capacity: 1) { time in
            guard let address = time.baseAddress, clock_gettime(clock, address) == 0 else { return 0 }
            return Duration(address.pointee) / .seconds(1)
        }
    }

    /// Runs FET and blocks the thread until it has ended.
    ///
    /// - Parameter proceeds: is told the processor seconds used so far, many times a second, and kills FET by returning false.
    func solve(_ file: FETFile, seed: UInt64, processorSeconds: Double, proceeds: (Double) -> Bool) throws(Failure) -> Answer {
        let folder: URL = FileManager.default.temporaryDirectory.appending(path: "fet-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: folder) }
        do {
            try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
            try Data(file.text.utf8).write(to: folder.appending(path: "week.fet"))
        } catch {
            throw Failure(description: "The file for FET cannot be written: \(error)")
        }
        let words: [String] = command(folder: folder.path, seed: seed, processorSeconds: processorSeconds)
        guard let child = ExternalProgram.start(words, output: folder.path + "/output") else {
            throw Failure(description: "\(words[0]) cannot be started.")
        }
        let end: (seconds: Double, wasStopped: Bool) = wait(for: child, processorSeconds: processorSeconds, proceeds: proceeds)
        guard end.wasStopped || FileManager.default.fileExists(atPath: folder.path + "/logs/result.txt") else {
            throw Failure(description: "\(path) ended before it read its file.")
        }
        let results: [Data] = ["week", "week-highest"].compactMap {
            FileManager.default.contents(atPath: "\(folder.path)/timetables/\($0)/week_activities.xml")
        }
        return Answer(slots: results.first.map(file.slots) ?? [:], processorSeconds: end.seconds)
    }

    private func command(folder: String, seed: UInt64, processorSeconds: Double) -> [String] {
        // The kernel kills FET when the thread that waits for it is gone, however Journal ends.
        let limits: [String] = [
            "/usr/bin/setpriv", "--pdeathsig=KILL", "/usr/bin/nice", "--adjustment=5", "/usr/bin/prlimit", "--as=\(Self.memoryBytes)",
            "--cpu=\(Int(processorSeconds) + 2)", "--fsize=\(Self.fileBytes)", "--core=0",
        ]
        let seeds: [String] = [10, 11, 12, 20, 21, 22].map { (part: UInt64) in "--randomseeds\(part)=\(1 + (seed &* part) >> 33)" }
        return limits + [path, "--inputfile=\(folder)/week.fet", "--outputdir=\(folder)", "--htmllevel=0"] + seeds
            + Self.unwantedTimetables.map { "--writetimetables\($0)=false" }
    }

    /// Waits for the child. FET's own time limit follows the wall clock, so a busy machine would get worse timetables by it.
    private func wait(for child: pid_t, processorSeconds: Double, proceeds: (Double) -> Bool) -> (seconds: Double, wasStopped: Bool) {
        var clock: clockid_t = 0
        let hasClock: Bool = clock_getcpuclockid(child, &clock) == 0
        // Under libfaketime, which tests on other dates use, this clock does not begin at zero.
        let origin: Double = hasClock ? Self.seconds(on: clock) : 0
        var used: Double = 0
        var lastAdvance: ContinuousClock.Instant = .now
        var wasStopped: Bool = false
        repeat {
            usleep(used < 0.1 ? 4_000 : 20_000)
            if hasClock, case let now = Self.seconds(on: clock) - origin, now > used {
                used = now
                lastAdvance = .now
            }
            if !proceeds(used) || lastAdvance.duration(to: .now) > .seconds(120) {
                kill(child, SIGKILL)
                wasStopped = true
            } else if used >= processorSeconds, !wasStopped {
                // FET answers this signal by writing the fullest timetable that it has reached.
                kill(child, SIGTERM)
                wasStopped = true
            }
        } while waitpid(child, nil, WNOHANG) == 0
        return (used, wasStopped)
    }
}
