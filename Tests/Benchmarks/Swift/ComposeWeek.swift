import ArgumentParser
import Foundation
import JournalCore

/// Composes the week on the standard input and prints the check's verdict.
struct ComposeWeek: AsyncParsableCommand {
    @Option var seed: UInt64
    @Option var seconds: Int
    @Flag var teachersFirst: Bool = false

    func run() async throws {
        let week: Data = Data(AnyIterator { readLine() }.joined().utf8)
        let measurement: ComposerMeasurement = try await ComposerMeasurement(
            composing: week, seed: seed, processorSeconds: seconds, putsTeachersFirst: teachersFirst)
        print(String(decoding: try JSONEncoder().encode(measurement), as: UTF8.self))
    }
}
