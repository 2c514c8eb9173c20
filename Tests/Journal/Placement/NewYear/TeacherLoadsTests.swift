import Foundation
import Kernel
import Support
import Testing

@testable import JournalCore

@Suite struct TeacherLoadsTests {
    private let busy: UUID = .v7()
    private let light: UUID = .v7()
    private let lighter: UUID = .v7()

    /// Two fifth classes with 5 and 3 lessons each, beside what the three teachers keep.
    private func relieved(keeping hours: [Int]) -> [UUID?] {
        let fifth: [TeacherLoads.Share] = [UUID.v7(), UUID.v7()].flatMap { home in
            [5, 3].map {
                TeacherLoads.Share(schoolClass: home, hours: $0, teacher: busy, colleagues: [busy, light, lighter])
            }
        }
        let kept: [TeacherLoads.Share] = zip([busy, light, lighter], hours).map {
            TeacherLoads.Share(schoolClass: .v7(), hours: $1, teacher: $0)
        }
        return TeacherLoads.relieved(fifth + kept)
    }

    @Test func anOverloadedTeacherGivesAClassToOneColleague() {
        let found: [UUID?] = relieved(keeping: [18, 10, 9])
        expectEqual(found, [lighter, lighter, busy, busy, busy, light, lighter])
    }

    @Test(arguments: [[11, 10, 9], [18, 25, 25]])
    func nothingMovesWithinAFullWeekOrWithoutAFreeColleague(hours: [Int]) {
        let found: [UUID?] = relieved(keeping: hours)
        expectEqual(found, [busy, busy, busy, busy, busy, light, lighter])
    }
}
