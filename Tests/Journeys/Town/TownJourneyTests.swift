import Foundation
import Kernel
import Support
import Testing

@Suite("A month in a town of ten schools and two caterers", .serialized) struct TownJourneyTests {
    @Test(
        "CT-1, CT-2, CT-3, CT-4, CT-5, CT-6: dated changes leave earlier days alone, and all figures equal a recount from the exports",
        arguments: Seeds.of(0..<4, atLeast: 1))
    func month(seed: Int) async throws {
        var dice: SeededGenerator = SeededGenerator(seed: 12000 + seed)
        let plan: TownPlan = TownPlan(after: SchoolZone.moscow.day(of: Date()), using: &dice)
        let folder: URL = FileManager.default.temporaryDirectory.appending(path: "town-\(UUID().uuidString)")
        try await PlayedTown.with(plan, in: folder) { town in
            for day in plan.schoolDays { try await town.play(day) }
            try await town.endMonth()
            try await town.saveMonthPages()
            try await town.saveExports()
            try town.saveStory()
        }
        let script: String = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "recount_town.py").path
        let (end, said) = try await ChildProcess.outcome(try TestServers.python, ["-B", script, folder.path])
        expectEqual(end, .exited(0), "seed \(seed), whose files stay in \(folder.path):\n\(said)")
        if end == .exited(0) { try FileManager.default.removeItem(at: folder) }
    }
}
