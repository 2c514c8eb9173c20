import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

/// Wednesday's biology lesson set a task for Friday's, which is over.
@Suite("The review of handed-in work", .serialized, .database(JournalService.migrations)) struct WorkReviewTests {
    /// What one pupil's work should be.
    private struct Model {
        var version: Int = 0
        var reviewCount: Int = 0
        /// The standing reviews of the newest version.
        var reviews: [(number: Int, isAccepted: Bool, markBefore: String)] = []
        var mark: String = ""
        var isInClass: Bool = true
        var isAtSchool: Bool = true

        var stage: SubmissionChanged.Stage {
            version == 0 ? .notHandedIn : reviews.last.map { $0.isAccepted ? .accepted : .returned } ?? .handedIn
        }
        var isOpen: Bool { stage == .handedIn || stage == .returned && isAtSchool || stage == .notHandedIn && isInClass }
    }

    private let school: School = School()
    private let friday: Day = SchoolZone.moscow.day(of: School.noon)
    private var task: UUID { LessonKey(classID: school.schoolClass, day: friday - 2, number: 2).lessonID }
    private var dueLesson: UUID { LessonKey(classID: school.schoolClass, day: friday, number: 3).lessonID }
    private var change: String { "/journal/schools/\(school.school.text)/substitutions/\(friday.iso)/\(dueLesson.text)" }
    private var page: String { "/journal/reviews/\(task.text)" }

    private func story(_ tell: @escaping @Sendable (TestClient, Browser) async throws -> Void) async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            try await school.database.transaction { try SubmissionSettings(isEnabled: true).save(for: school.school, in: $0) }
            _ = try await teacher.post(school.lesson.replacing("11-20/3", with: "11-18/2"), ["homework": "§ 13"])
            try await school.database.execute("update lesson set needs_submission = true")
            try await tell(client, teacher)
        }
    }

    @discardableResult
    private func send(_ text: String, as pupil: UUID, _ client: TestClient) async throws -> Int {
        let fields: [String: String] = ["text": text, "token": UUID.v7().text]
        return try await school.reader(pupil, client, isPupil: true).post(Assignment.address(task, of: pupil), fields).status.code
    }

    private func review(_ fields: [String: String], by teacher: Browser) async throws -> Browser.Seen {
        try await teacher.post(page, ["pupil": school.masha.text, "version": "1"].merging(fields) { $1 })
    }

    private func published() async throws -> [SubmissionChanged] {
        try await PublishSubmissions(context: JobContext(school.database, school.outbox)).round(at: School.noon)
        return try await school.database.read { try PublishSubmissions.page(KeysetPage(limit: 9), in: $0) }.filter { !$0.ended }
    }

    /// A pupil's filled cells on Wednesday and on Friday.
    private func cells(of pupil: UUID) async throws -> [[String]] {
        try await school.database.read { tx in
            try [task, dueLesson].map { lesson in
                let own: LessonCells? = try LessonCells.of(lesson, in: tx)[pupil]
                return LessonWork.places.compactMap { own?.entry(of: $0).text }.filter { !$0.isEmpty }
            }
        }
    }

    /// Moves a pupil away from Thursday on, or cancels that.
    private func move(_ pupil: UUID, as model: Model, version: Int) async throws {
        let place: UUID = model.isAtSchool ? school.school : .derived(from: school.school, "other")
        let other: ClassChanged = ClassChanged(
            classID: .derived(from: place, "7В"), schoolID: place, version: 1, grade: 7, letter: "В", ended: false)
        let known: PupilChanged = school.pupil(pupil, pupil == school.masha ? 1 : 2)
        let past: PastClass = PastClass(schoolID: school.school, classID: school.schoolClass, until: friday - 2)
        let moved: PupilChanged = PupilChanged(
            personID: pupil, version: Int64(version), schoolID: place, classID: model.isInClass ? school.schoolClass : other.classID,
            accountNumber: known.accountNumber, pupilCode: known.pupilCode, since: model.isInClass ? nil : friday - 1,
            pastClasses: model.isInClass ? [] : [past])
        try await school.database.transaction { tx in
            try Directory.apply([Told(other)], in: tx)
            try Directory.apply([Told(moved)], in: tx)
            try PublishSubmissions.check(pupils: [pupil], in: tx)
        }
    }

    @Test("HW-4, HW-8: versions, reviews and moves leave one mark and the right open work", arguments: Seeds.of(0..<3, atLeast: 2))
    func seeded(seed: Int) async throws {
        try await story { client, teacher in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            var models: [UUID: Model] = [school.masha: Model(), school.egor: Model()]
            for step in 2..<40 {
                let pupil: UUID = dice.below(3) == 0 ? school.egor : school.masha
                var model: Model = models[pupil] ?? Model()
                switch dice.below(7) {
                case 0:
                    model.isInClass.toggle()
                    model.isAtSchool = model.isInClass || dice.below(2) == 0
                    try await move(pupil, as: model, version: step)
                case 1...2 where model.version > 0:
                    try await judge(&model, of: pupil, step: step, &dice, by: teacher)
                case 3...4 where !model.reviews.isEmpty:
                    let last = model.reviews.removeLast()
                    model.mark = last.markBefore
                    for _ in 1...2 { _ = try await review(["pupil": pupil.text, "undo": "\(last.number)"], by: teacher) }
                default:
                    let isTaken: Bool = model.isAtSchool && model.stage != .accepted
                    try await expectEqual(send("Ответ \(step)", as: pupil, client) == 303, isTaken, "step \(step)")
                    if isTaken {
                        model.version += 1
                        model.reviews = []
                    }
                }
                models[pupil] = model
                let open: [SubmissionChanged] = try await published()
                expectEqual(Dictionary(open.map { ($0.personID, $0.stage) }) { $1 }, models.filter(\.value.isOpen).mapValues(\.stage))
                #expect(open.allSatisfy { $0.due == friday && $0.reviewerIDs == ($0.stage == .handedIn ? [school.biologist] : []) })
                try await expectEqual(cells(of: pupil).joined().joined(), model.mark, "step \(step)")
            }
        }
    }

    /// Sends a review twice, sometimes of an outdated version.
    private func judge(_ model: inout Model, of pupil: UUID, step: Int, _ dice: inout SeededGenerator, by teacher: Browser) async throws {
        let isStale: Bool = dice.below(4) == 0
        let isAccepted: Bool = dice.below(2) == 0
        let mark: String = model.isAtSchool ? ["5", "4-", "±", "−", ""][dice.below(5)] : model.mark
        let fields: [String: String] = [
            "pupil": pupil.text, "version": "\(model.version - (isStale ? 1 : 0))", "reviewed": "\(model.reviews.last?.number ?? 0)",
            "mark": mark, "was-mark": model.mark, "comment": "Шаг \(step)", "return": isAccepted ? "no" : "yes",
        ]
        let status: Int = isStale ? 409 : isAccepted || model.isAtSchool ? 303 : 422
        for _ in 1...2 { try await expectEqual(review(fields, by: teacher).status.code, status, "step \(step)") }
        guard status == 303 else { return }
        model.reviewCount += 1
        model.reviews.append((model.reviewCount, isAccepted, model.mark))
        model.mark = mark
    }

    @Test("HW-4, HW-7: the teacher is asked about what has changed, keeps her text, and goes on to the next work") func pages() async throws
    {
        try await story { client, teacher in
            for (pupil, text) in [(school.egor, "Корень"), (school.masha, "Стебель"), (school.masha, "<Лист>")] {
                try await send(text, as: pupil, client)
            }
            _ = try await teacher.post(school.lesson, ["work": "Д/з", "cell-\(school.masha.text)": "оп 10 3"])
            try await expect(teacher.get("/journal/reviews").body.contains("проверить: 2"))
            let log: StatementLog = StatementLog()
            let first: String = try await log.noting { try await teacher.get(page).body }
            expect(first.contains("Корень") && first.contains("сдана после срока") && first.contains("сдано: 2 из 2"))
            #expect(log.statements.count <= 25, "\(log.statements)")
            let refused: [([String: String], String)] = [
                (["key": "5"], "новая версия"), (["version": "2", "mark": "5"], "уже стоит «3»"),
                (["version": "2", "mark": "н"], "например 5"),
            ]
            for (fields, words) in refused {
                let body: String = try await review(fields.merging(["comment": "Молодец"]) { $1 }, by: teacher).body
                #expect([words, "&lt;Лист&gt;", ">Молодец<", "name=\"version\" value=\"2\""].allSatisfy { body.contains($0) }, "\(words)")
            }
            try await expect(review(["version": "2", "return": "yes"], by: teacher).body.contains("что нужно исправить"))
            let saved: Browser.Seen = try await review(["version": "2", "key": "5", "was-mark": "3"], by: teacher)
            let next: String = try await teacher.get(saved.location ?? "").body
            #expect(next.contains("Белова Маша: принята, сдана после срока, 5") && next.contains("Корень"))
            try await expectEqual(cells(of: school.masha), [[], ["оп 10 5"]])
            try await expectEqual(review(["version": "2", "comment": "Иначе"], by: teacher).status, .conflict)
            try await expectEqual(review(["pupil": school.mother.text], by: teacher).status, .notFound)
            for person in [school.stranger, school.mother] { try await expect(school.reader(person, client).get(page).status.code >= 400) }
        }
    }

    @Test("HW-7: a mark needs no work, a leaver's goes into his last lesson, and a closed period locks both") func locks() async throws {
        try await story { client, teacher in
            try await send("Лист", as: school.masha, client)
            for (sign, count) in [("-", 2), ("+", 1)] {
                _ = try await review(["pupil": school.egor.text, "version": "0", "mark": sign, "was-mark": "−"], by: teacher)
                try await expectEqual(published().count, count)
            }
            try await move(school.masha, as: Model(isInClass: false), version: 2)
            let head: Browser = try await school.reader(school.director, client)
            try await expectEqual(head.post("/journal/schools/\(school.school.text)/closings?year=2026&part=1&grade=7").status, .seeOther)
            try await expectEqual(published(), [])
            for (fields, person) in [(["key": "4"], teacher), (["key": "4"], head), (["return": "yes", "comment": "Ещё раз"], teacher)] {
                try await expectEqual(review(fields, by: person).status, .unprocessableContent)
            }
            try await expectEqual(review(["key": "4", "reason": "Не проверили"], by: head).status, .seeOther)
            try await expectEqual(cells(of: school.masha), [["4"], []])
            for pupil in [school.masha, school.egor] {
                let list: String = try await teacher.get("\(page)?pupil=\(pupil.text)").body
                #expect(list.contains(">4</") && list.contains(">+</"))
            }
        }
    }

    @Test("HW-7: early marks stay in one column, and the due lesson can be cancelled", arguments: [false, true])
    func early(isCancelled: Bool) async throws {
        try await story { client, _ in try await send("Лист", as: school.masha, client) }
        try await school.serve(at: School.noon - 86_400) { client in
            try await expectEqual(review(["key": "5"], by: school.reader(school.biologist, client)).status, .seeOther)
            guard isCancelled else { return }
            try await expectEqual(school.reader(school.director, client).post(change + "/cancellation").status, .seeOther)
        }
        try await school.serve { client in
            _ = try await review(["pupil": school.egor.text, "version": "0", "key": "3"], by: school.reader(school.biologist, client))
            try await expectEqual(cells(of: school.masha) + cells(of: school.egor), [["5"], [], ["3"], []])
        }
    }

    @Test("HW-7: the mark for a task of the last period waits for its lesson", arguments: [false, true])
    func acrossPeriods(isCancelled: Bool) async throws {
        try await story { client, _ in try await send("Лист", as: school.masha, client) }
        let terms: String = "name,starts,ends\n1-я четверть,2026-09-01,2026-11-18\n2-я четверть,2026-11-19,2026-12-28\n"
        try await school.database.transaction { _ = try ImportTerms(table: NamedRows(text: terms)).run(school: school.school, in: $0) }
        try await school.serve(at: School.noon - 86_400) { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            try await expect(teacher.get(page).body.contains("когда начнётся урок"))
            try await expectEqual(review(["key": "5"], by: teacher).status, .unprocessableContent)
            try await expectEqual(review([:], by: teacher).status, .seeOther)
            guard isCancelled else { return }
            try await expectEqual(school.reader(school.director, client).post(change + "/cancellation").status, .seeOther)
        }
        try await school.serve { client in
            _ = try await review(["key": "5", "reviewed": "1"], by: school.reader(school.biologist, client))
            try await expectEqual(cells(of: school.masha), [[], isCancelled ? [] : ["5"]])
        }
    }

    @Test("HW-8: the due lesson's substitute reviews the work, and its task cannot be erased") func substitute() async throws {
        try await story { client, teacher in
            try await send("Лист", as: school.masha, client)
            let erased: Browser.Seen = try await teacher.post(
                school.lesson.replacing("11-20/3", with: "11-18/2"), ["homework": "", "was-homework": "§ 13"])
            expect(erased.status == .unprocessableContent && erased.body.contains("но не стереть"))
            let head: Browser = try await school.reader(school.director, client)
            let other: Browser = try await school.reader(school.stranger, client)
            let cover: [String: String] = ["subject": "Биология", "teacher": school.stranger.text, "day": friday.iso, "number": "3"]
            try await expectEqual(other.get(page).status, .notFound)
            try await expectEqual(head.post(change, cover).status, .seeOther)
            try await expect(other.get("/journal/lessons/\(dueLesson.text)").body.contains(page))
            try await expectEqual(review(["key": "4"], by: other).status, .seeOther)
            try await expectEqual(cells(of: school.masha), [[], ["4"]])
            let origin: String = school.lesson.replacing("11-20/3", with: "11-18/2")
            _ = try await teacher.post(origin + "/homework", ["text": "Гербарий", "hand-in": "yes"])
            let later: [UUID] = try await school.database.transaction {
                try $0.rows("update homework_task set due_on = \(friday + 5) where needs_submission returning id", as: UUID.self)
            }
            let another: UUID = try #require(later.first)
            for path in ["/journal/reviews/\(another.text)", "/journal/lessons/\(task.text)", Assignment.address(task, of: school.masha)] {
                try await expectEqual(other.get(path).status, .notFound)
            }
            try await expectEqual(head.post(change + "/return").status, .seeOther)
            try await expectEqual(other.get(page).status, .notFound)
        }
    }
}
