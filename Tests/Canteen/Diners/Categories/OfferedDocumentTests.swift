import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen

@Suite("Documents after a move within the town", .serialized, .database(CanteenService.migrations)) struct OfferedDocumentTests {
    /// What keeps Timur's document from being offered.
    enum Obstacle: Sendable, CaseIterable {
        case expired, stopped, deleted, ownCategory, otherGrade, formerSchoolHadLeft, newSchoolJoinedLater, notMoved
    }

    private struct Scene {
        let document: UUID
        let head: Browser
        let accountant: Browser
        let formerHead: Browser
    }

    let canteen: CanteenOfTests = CanteenOfTests()
    private let town: UUID = .v7()
    private let lyceum: UUID = .v7()
    private var move: Day { canteen.today - 3 }
    private var page: String { "/canteen/schools/\(lyceum.text)/categories" }
    private var line: String { "/canteen/schools/\(lyceum.text)/today/line" }
    private var confirming: String { "/canteen/schools/\(lyceum.text)/offered-documents" }

    private func school(_ id: UUID, _ name: String, first: Day? = nil, last: Day? = nil, version: Int64 = 2) -> Told<SchoolChanged> {
        Told(
            SchoolChanged(
                schoolID: id, version: version, name: name, timeZone: "Europe/Moscow", modules: [], contacts: [],
                isMunicipality: id == town, municipalityID: id == town || last != nil ? nil : town,
                placements: id == town ? nil : [SchoolPlacement(municipalityID: town, first: first, last: last)]))
    }

    /// Gives Timur a document at the school of the tests, and moves him to the lyceum.
    private func scene(_ counter: Counter, _ obstacle: Obstacle? = nil) async throws -> Scene {
        let home: UUID = .v7()
        let staff: [(id: UUID, role: RoleHeld)] = [(lyceum, Role.director), (lyceum, .accountant), (canteen.school, .director)].map {
            (UUID.v7(), RoleHeld(schoolID: $0.0, role: $0.1))
        }
        let terms: MealCategory = MealCategory(
            id: .v7(), schoolID: town, title: "Малоимущие", kind: .document, grades: 5...9, meals: [.lunch], budget: .regional,
            rates: [MealRate(from: canteen.today - 60, amount: Money(roubles: 90))])
        let categories: [MealCategory] = try await canteen.database.transaction { tx in
            try Directory.apply([school(town, "Район"), school(canteen.school, "Школа № 7"), school(lyceum, "Лицей")], in: tx)
            let grade: Int = obstacle == .otherGrade ? 10 : 7
            try Directory.apply([Told(ClassChanged(classID: home, schoolID: lyceum, version: 1, grade: grade, letter: "Л"))], in: tx)
            try Directory.apply(
                staff.map { Told(RightsChanged(personID: $0.id, version: 1, roles: [$0.role], children: [], ended: false)) }, in: tx)
            try SaveTownCategory(category: TownCategory(terms: terms), now: canteen.now).run(in: tx, outbox: canteen.outbox)
            return try MealCategory.all(of: canteen.school, in: tx)
        }
        let category: MealCategory = try #require(categories.first)
        let document: MealEntitlement = MealEntitlement(
            id: .v7(), categoryID: category.id, schoolID: canteen.school, personID: canteen.timur, documentKind: "Справка",
            documentNumber: "118-С", validFrom: canteen.today - 30, validUntil: canteen.today + (obstacle == .expired ? -1 : 40),
            isStopped: obstacle == .stopped, isDeleted: obstacle == .deleted)
        let moved: PupilChanged = PupilChanged(
            personID: canteen.timur, version: 9, schoolID: lyceum, classID: home, accountNumber: "0270000009", pupilCode: "I44F2EUE9",
            since: move, pastClasses: [PastClass(schoolID: canteen.school, classID: canteen.otherClass, until: move - 1)])
        try await canteen.database.transaction { tx in
            try document.save(by: nil, in: tx, outbox: canteen.outbox)
            if obstacle != .notMoved { try Directory.apply([Told(moved, at: canteen.now)], in: tx) }
            switch obstacle {
            case .ownCategory: try TownLink.remove(of: category.id, in: tx)
            case .formerSchoolHadLeft: try Directory.apply([school(canteen.school, "Школа № 7", last: move - 2, version: 3)], in: tx)
            case .newSchoolJoinedLater: try Directory.apply([school(lyceum, "Лицей", first: move + 1, version: 3)], in: tx)
            default: break
            }
        }
        return try await Scene(
            document: document.id, head: counter.reader(staff[0].id), accountant: counter.reader(staff[1].id),
            formerHead: counter.reader(staff[2].id))
    }

    private func documents() async throws -> [MealEntitlement] {
        try await canteen.database.read { try MealEntitlement.all(of: canteen.timur, at: lyceum, in: $0) }
    }

    @Test("CT-5: one press gives the document from the day of the move, once, and only who gives categories sees it")
    func confirmed() async throws {
        try await Counter.story(canteen) { counter in
            let scene: Scene = try await scene(counter)
            let form: [String: String] = ["document": scene.document.text]
            try await expect(scene.head.get(page).body.contains("118-С"))
            let waiting: String = try await scene.head.get(line).body
            expect(waiting.contains("data-decision") && waiting.contains("из прежних школ: 1") && waiting.contains("/categories#offered"))
            try await expect(!scene.accountant.get(page).body.contains("118-С"))
            for stranger in [scene.accountant, scene.formerHead] { try await expect(stranger.post(confirming, form).status.code >= 400) }
            try await expectEqual(documents(), [])

            try await expectEqual(scene.head.post(confirming, form).status, .seeOther)
            try await expectEqual(scene.head.post(confirming, form).status, .unprocessableContent)
            let given: [MealEntitlement] = try await documents()
            expectEqual(given.map { "\($0.documentNumber) \($0.validFrom) \($0.lastDay)" }, ["118-С \(move) \(canteen.today + 40)"])
            try await expect(!scene.head.get(page).body.contains("118-С"))
            try await expect(!scene.head.get(line).body.contains("data-decision"))
        }
    }

    @Test("CT-5: any other document is neither shown nor confirmed", arguments: Obstacle.allCases)
    func notOffered(_ obstacle: Obstacle) async throws {
        try await Counter.story(canteen) { counter in
            let scene: Scene = try await scene(counter, obstacle)
            let seen: Browser.Seen = try await scene.head.get(page)
            expectEqual(seen.status, .ok)
            expect(!seen.body.contains("118-С"))
            try await expect(!scene.head.get(line).body.contains("data-decision"))
            try await expectEqual(scene.head.post(confirming, ["document": scene.document.text]).status, .unprocessableContent)
            try await expectEqual(documents(), [])
        }
    }
}
