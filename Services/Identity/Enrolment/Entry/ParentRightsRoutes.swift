import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The day from which a parent has no rights, and the document that says so.
struct ParentRightsInputs: Inputs {
    let from: Input<Day> = Input<Day>.day("from", .tr("First day without rights"))
        .checked(.tr("Write a day of the pupil's school years, at most a year ahead.")) { day, visit in
            day <= visit.today + 366 && visit.today.year - day.year < 15
        }
    let kind: Input<RightsEnding.PaperKind> = Input<RightsEnding.PaperKind>.choice(
        "document", .tr("Document"), of: RightsEnding.PaperKind.allCases)
    let number: Input<String> = Input<String>.line("number", .tr("Number of the document"), maximumLength: 60)
        .ifEmpty(.tr("Write the number of the document."))
    let day: Input<Day> = Input<Day>.day("dated", .tr("Date of the document"))
        .checked(.tr("A document is not dated in the future.")) { day, visit in day <= visit.today }
}

/// Lets the office end or restrict a parent's rights to a pupil, and take such an entry back.
struct ParentRightsRoutes: Sendable {
    static let inputs: ParentRightsInputs = ParentRightsInputs()

    let cabinet: Cabinet

    /// Staff have no access to a pupil who has left, but his family keeps his pages. So his last school answers for its rights.
    private static let pupil: RouteSubject = .resolved { visit, tx in
        let child: UUID = try visit.uuid("person")
        guard let school = try lastSchool(ofLeaver: child, in: tx) else { return .child(child) }
        return .school(school)
    }

    /// Returns the address of the page that lists a pupil's parents for the office.
    static func parentsAddress(of child: UUID, isDone: Bool = false, in tx: borrowing Transaction) throws -> String {
        if let school = try lastSchool(ofLeaver: child, in: tx) { return Routes.address("/identity/schools/{school}/leavers", school) }
        let done: String? = isDone ? "yes" : nil
        return Routes.address("/identity/people/{person}/parents", child, query: ["done": done])
    }

    private static func lastSchool(ofLeaver child: UUID, in tx: borrowing Transaction) throws -> UUID? {
        try tx.first("select school_id from pupil where person_id = \(child) and ended and class_id is not null", as: UUID.self)
    }

    func add(to book: inout RouteBook) {
        let path: String = "/identity/people/{person}/parents/{parent}/rights"
        let pupil: RouteSubject = Self.pupil
        book.page(path, .managePeople, about: pupil) { try await ParentRightsPage(for: $0, cabinet.database) }
        book.form(
            path, .managePeople, about: pupil, inputs: Self.inputs,
            again: { try await ParentRightsPage(for: $0, cabinet.database, errors: $1) }
        ) { try await end($0) }
        book.post("/identity/people/{person}/parents/{parent}/rights/restoration", .managePeople, about: pupil) {
            try await restore($0)
        }
        book.form(
            "/identity/people/{person}/parents/{parent}/restriction", .managePeople, about: pupil, inputs: RestrictionForm.inputs,
            again: { try await ParentRightsPage(for: $0, cabinet.database, errors: $1) }
        ) { try await restrict($0) }
        book.post("/identity/people/{person}/parents/{parent}/restriction/lifting", .managePeople, about: pupil) { try await lift($0) }
    }

    private func restrict(_ visit: Visit) async throws -> Answer {
        let entry: RestrictionEntry = try await RestrictionForm.entry(sentBy: visit)
        try await cabinet.enter(for: visit) { tx, outbox in
            guard try EndParentRights.name(ofParent: entry.parentID, of: entry.childID, in: tx) != nil else { throw Problem.notFound }
            guard try entry.save(by: visit.viewer.personID, at: visit.now, today: visit.today, in: tx, outbox) else {
                throw FieldErrors(
                    RestrictionForm.inputs.from, visit.tr("Not saved: another restriction is recorded for these or coming days."))
            }
        }
        return .seeOther(Routes.address("/identity/people/{person}/parents/{parent}/rights", entry.childID, entry.parentID))
    }

    private func lift(_ visit: Visit) async throws -> Answer {
        let child: UUID = try visit.uuid("person")
        let parent: UUID = try visit.uuid("parent")
        guard visit.viewer.personID != parent else { throw Problem.notFound }
        try await cabinet.enter(for: visit) { tx, outbox in
            guard try EndParentRights.name(ofParent: parent, of: child, in: tx) != nil else { throw Problem.notFound }
            try RestrictionEntry.lift(from: parent, about: child, by: visit.viewer.personID, at: visit.now, in: visit.zone, tx, outbox)
        }
        return .seeOther(Routes.address("/identity/people/{person}/parents/{parent}/rights", child, parent))
    }

    private func end(_ visit: Visit) async throws -> Answer {
        let inputs: ParentRightsInputs = Self.inputs
        let (from, kind, number, day) = try await visit.formReader().read(
            inputs.from, inputs.kind, inputs.number, inputs.day)
        let command: EndParentRights = EndParentRights(
            childID: try visit.uuid("person"), parentID: try visit.uuid("parent"), from: from, paperKind: kind,
            paper: SignedPaper(number: number, day: day), by: visit.viewer.personID, now: visit.now)
        try await cabinet.enter(for: visit) { tx, outbox in
            guard try command.run(in: tx, outbox) else { throw Problem.notFound }
            let known: [String]? = try RightsEnding.standing(of: command.parentID, about: command.childID, in: tx)
                .map { [$0.from.iso, $0.paperKind.rawValue, $0.paperNumber, $0.paperDay.iso] }
            _ = try visit.isRepeat(of: known, by: [from.iso, kind.rawValue, number, day.iso], beside: inputs.from.name)
        }
        return .seeOther(
            Routes.address("/identity/people/{person}/parents/{parent}/rights", command.childID, command.parentID))
    }

    private func restore(_ visit: Visit) async throws -> Answer {
        let command: RestoreParentRights = RestoreParentRights(
            childID: try visit.uuid("person"), parentID: try visit.uuid("parent"), by: visit.viewer.personID,
            now: visit.now)
        // A parent who works in the office does not give himself back what a court has taken.
        guard command.by != command.parentID else { throw Problem.notFound }
        try await cabinet.enter(for: visit) { tx, outbox in
            guard try EndParentRights.name(ofParent: command.parentID, of: command.childID, in: tx) != nil else {
                throw Problem.notFound
            }
            try command.run(in: tx, outbox)
        }
        let next: String = try await cabinet.database.read { tx -> String in
            try Self.parentsAddress(of: command.childID, isDone: true, in: tx)
        }
        return .seeOther(next)
    }
}
