import Foundation

/// The parser of this process, which `deploy/fuzz` names.
private let target: @Sendable (Data) async -> Void =
    switch ProcessInfo.processInfo.environment["ZVONOK_FUZZ"] {
    case "tables": FuzzTargets.table
    case "workbooks": { await FuzzTargets.table(Workbook.packed($0)) }
    case "timetables": FuzzTargets.timetable
    case "questions": FuzzTargets.questions
    case "multipart": FuzzTargets.multipart
    case "bounces": FuzzTargets.bounce
    case "readings": FuzzTargets.reading
    case "controllers": FuzzTargets.controller
    case "typing": FuzzTargets.typing
    default: fatalError("ZVONOK_FUZZ names no parser")
    }

/// Called by libFuzzer for every input, on a thread that may wait.
@_cdecl("LLVMFuzzerTestOneInput")
public func fuzz(_ bytes: UnsafeRawPointer, _ count: Int) -> CInt {
    let input = Data(bytes: bytes, count: count)
    let done = DispatchSemaphore(value: 0)
    Task {
        await target(input)
        done.signal()
    }
    done.wait()
    return 0
}

// What the parsers take from parts of the package that are not compiled with them.

extension UUID {
    static func v7() -> UUID { UUID() }

    var text: String { uuidString.lowercased() }
}

extension Bundle {
    static var module: Bundle { .main }
}
