import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("The size of a draft", .serialized, .database(JournalService.migrations)) struct DraftLimitTests {
    @Test("The largest allowed curricula are counted and not made into lessons") func excess() {
        func excess(classes: Int, rows: Int, hours: Int, block: String = "") -> CurriculumExcess? {
            let items: [CurriculumItem] = (0..<classes * rows).map {
                CurriculumItem(classes: [WeekSketch.id($0 / rows)], subject: "\($0 % rows)", halfHours: 2 * hours, block: block)
            }
            return CurriculumExcess(items) { _ in "7" }
        }
        expectEqual(excess(classes: 50, rows: 100, hours: 20), .schoolClass(name: "7", lessons: 2000))
        expectEqual(excess(classes: 50, rows: 100, hours: 3), .school(lessons: 15_000))
        expectEqual(excess(classes: 50, rows: 100, hours: 1, block: "Profile"), .linked(name: "Profile", items: 5000))
        expectNil(excess(classes: 50, rows: 100, hours: 2))
    }

    @Test("A search for obstacles that has no steps left still finds a plain shortage, and invents none") func spentSteps() {
        func shortage(_ classes: [[[Int]]], steps: Int) -> TeamMatching.Shortage? {
            TeamMatching(classes.map { Set($0.map { Set($0.map(WeekSketch.id)) }) }, steps: StepBudget(steps: steps)).shortage
        }
        expectEqual(shortage([[[1]], [[1]], [[2]]], steps: 1000), TeamMatching.Shortage(classes: [0, 1], served: 1))
        expectEqual(shortage([[[1]], [[1]], [[2]]], steps: 0), TeamMatching.Shortage(classes: [0, 1, 2], served: 2))
        expectNil(shortage([[[1, 3], [4, 5]], [[2, 3]]], steps: 0))
    }

    @Test("A draft's page shortens its lists, and a curriculum that is too large is named and leaves the draft as it was")
    func page() async throws {
        try await DraftSchool.story { own in
            let (home, teacher): (UUID, UUID) = (own.school.schoolClass, own.school.biologist)
            try await own.plan(home, "Алгебра", "5", teacher)
            try await own.compose()
            for number in 1...14 { try await own.plan(home, "Алгебра", "20", teacher, ["block": "\(number)"]) }
            try await expect(own.deputy.get(own.address).body.contains("Не показано: 80."))
            let places: DraftPlaces = try await own.sheet().draft.places
            try await own.request(["anyway": "yes"])
            try await own.plan(home, "Алгебра", "20", teacher, ["block": "15"])
            try await expectEqual(own.round.round(), 1)
            let cause: String = "слишком много уроков в неделю: 305, а можно не больше 300"
            try await expect(own.deputy.get(own.address).body.contains(cause))
            for form in ["", "/present", "/pins", "/preview"] {
                let fields: [String: String] = ["from": DraftSchool.monday.iso, "anyway": "yes", "pinned": "no"]
                let refused: Browser.Seen = try await own.deputy.post(own.address + form, fields)
                expect(refused.status == .unprocessableContent && refused.body.contains(cause), "\(form)")
            }
            try await expectEqual(own.sheet().draft.places, places)
        }
    }
}
