import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms that hand a teacher's load over, change the last day and undo a handover. All are idempotent.
struct HandoverForms {
    static let inputs: HandoverInputs = HandoverInputs()
    static let lastDayInputs: HandoverLastDayInputs = HandoverLastDayInputs()
    /// The keys of errors that belong to no field: nothing is to be saved, an undo is refused, an undo or a last day needs consent.
    static let refusal: String = "load"
    static let undoRefusal: String = "undo"
    static let undoQuestion: String = "undo-anyway"
    static let lastDayQuestion: String = "last-day-anyway"

    let database: Database
    let outbox: Outbox

    func handOver(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        if try reader.read(Self.inputs.preview) { return .page(try await HandoverPage(for: visit, database, isPreview: true), .ok) }
        let request: HandoverPlan.Request = try HandoverPlan.Request(reader, school: school)
        try await database.transaction { [outbox] tx in
            try Self.lock(school, in: tx)
            if let known = try LoadHandover.find(request.id, school: school, in: tx) {
                guard known.isUndone else { return }
                throw FieldErrors([Self.refusal: visit.tr("This handover was undone. Send the form again to repeat it.")])
            }
            let planner: Planner = try Planner(school, in: tx)
            let giving: LoadReturn? = try LoadReturn(request, planner, today: visit.today, in: tx)
            if giving?.isDone == true { return }
            let plan: HandoverPlan = try HandoverPlan(giving?.request ?? request, planner, visit, in: tx)
            guard !plan.isEmpty else {
                if try Self.isRepeat(plan.handover, in: tx) { return }
                throw Self.nothingToMove(visit)
            }
            if !reader.has(Self.inputs.anyway) {
                let clashes: [String] = try HandoverClashes(plan: plan, planner: planner, visit: visit).sentences(in: tx)
                if !clashes.isEmpty { throw FieldErrors(["clash": clashes.joined(separator: " ")]) }
            }
            if let giving, giving.endsHandovers { return try giving.run(visit, in: tx, outbox: outbox) }
            try HandOverLoad(plan: plan).run(by: visit.viewer.personID, at: visit.now, in: tx)
            try FollowHandover(handover: plan.handover).run(at: visit.now, today: visit.today, in: tx, outbox: outbox)
        }
        return .seeOther(Routes.address("/journal/schools/{school}/handovers", school, query: ["saved": 1]))
    }

    func changeLastDay(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try visit.uuid("handover")
        let reader: FormReader = try await visit.formReader()
        let isInsisting: Bool = reader.has(Self.lastDayInputs.anyway)
        try await database.transaction { [outbox] tx in
            try Self.lock(school, in: tx)
            guard let handover = try LoadHandover.find(id, school: school, in: tx) else { throw Problem.notFound }
            let (last, ticked): (Day?, [UUID]) = try reader.read(Self.lastDayInputs.last, Self.lastDayInputs.only)
            let only: Set<UUID> = Set(ticked)
            let books: Set<HandedGradebook> = handover.gradebooks.filter { only.isEmpty || only.contains($0.id) }
            guard !handover.isUndone, only.isEmpty || books.count == only.count else {
                let detached: LoadHandover? = try LoadHandover.find(handover.id(ofPart: only), school: school, in: tx)
                if let detached, !detached.isUndone, detached.until == last { return }
                throw FieldErrors([Self.refusal: visit.tr("This handover has been changed since. Look at the list again.")])
            }
            try RedateHandover(handover: handover, gradebooks: books, last: last, isInsisting: isInsisting, visit: visit)
                .run(in: tx, outbox: outbox)
        }
        return .seeOther(Routes.address("/journal/schools/{school}/handovers", school, query: ["saved": 1]))
    }

    func undo(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try visit.uuid("handover")
        let isInsisting: Bool = try await visit.formReader().has(Self.inputs.anyway)
        try await database.transaction { [outbox] tx in
            try Self.lock(school, in: tx)
            guard let handover = try LoadHandover.find(id, school: school, in: tx) else { throw Problem.notFound }
            guard !handover.isUndone else { return }
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
            let isOfThisYear: Bool = LoadYear(timetable.calendar, today: visit.today).days.contains(handover.from)
            let subjects: Set<String> = try HandoverRows.subjects(of: handover, in: tx)
            guard isOfThisYear else { throw FieldErrors([Self.undoRefusal: visit.tr("This handover belongs to another school year.")]) }
            try UndoHandover(handover: handover).run(visit, in: tx)
            if !isInsisting,
                let held = try handover.lessons(recordedBy: handover.successor, in: subjects, timetable, today: visit.today, in: tx)
            {
                let words: String = visit.tr(
                    "The new teacher has written down lessons: %@. An undo counts them for the former one. For a return, set a last day.",
                    held.count)
                throw FieldErrors([Self.undoQuestion: words])
            }
            try FollowHandover(handover: handover).run(at: visit.now, today: visit.today, in: tx, outbox: outbox)
        }
        return .seeOther(Routes.address("/journal/schools/{school}/handovers", school, query: ["undone": 1]))
    }

    static func nothingToMove(_ visit: Visit) -> FieldErrors {
        FieldErrors([refusal: visit.tr("The teacher has no such lessons or groups on these days.")])
    }

    private static func lock(_ school: UUID, in tx: borrowing Transaction) throws {
        try StudyGroups.lock(school, in: tx)
        try TimetableLine.lock(school: school, in: tx)
    }

    /// Whether the same was saved before by a request without a token.
    private static func isRepeat(_ asked: LoadHandover, in tx: borrowing Transaction) throws -> Bool {
        try LoadHandover.standing(at: asked.school, since: asked.from, in: tx).contains {
            ($0.teacher, $0.successor, $0.from, $0.until) == (asked.teacher, asked.successor, asked.from, asked.until)
        }
    }
}
