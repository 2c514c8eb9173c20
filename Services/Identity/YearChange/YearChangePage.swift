import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The nine steps of a change of year (MV-11), and which service has followed it.
struct YearChangePage: Page {
    static let template = "year-change/show"

    struct Part: Encodable, Sendable {
        let service: String
        let title: String
        let isDone: Bool
        /// The URL of the service's HTML fragment about what is left to settle.
        let fragment: String?
    }

    struct Awaiting: Encodable, Sendable {
        let id: UUID
        let name: String
        let passed: String
        let failed: String
        let pupilPage: String
    }

    let title: String
    let section = "year-change"
    let about: String
    let schools: LinkRow?
    /// `unbegun`, or the state of the change.
    let state: String
    let year: Int
    let day: Day?
    /// Whether Journal's results of the year have arrived.
    let isHeard: Bool
    let tally: YearTally?
    let notice: String?
    let sentence: String
    let steps: [YearStep]
    /// Each service's progress with the change; empty until the change is applied.
    let parts: [Part]
    /// What each service still has to prepare; empty unless the change is scheduled.
    let preparing: [Part]
    let invitations: String?
    let isFollowed: Bool
    let awaiting: [Awaiting]
    let orders: String?
    let beginning: String?
    let withdrawal: String?
    let undoing: String?
    let reminder: String?

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let today = visit.today
        let viewer = visit.viewer
        let (desk, done, open, own) = try await database.read { tx in
            let desk = try YearDesk(of: school, on: today, in: tx)
            return try (
                desk, YearPartner.done(with: desk.change, in: tx), AwaitingPupil.all(at: school, in: tx),
                Directory.schools(of: viewer, .changeYear, in: tx)
            )
        }
        let change = desk.change
        let isApplied = change.state == .applied
        let hasRun = change.state == .applied || change.state == .undone
        title = visit.tr("Change of year")
        about = desk.head(visit).about
        let links = own.map {
            LinkRow.Link($0.name, Routes.address("/identity/schools/{school}/year-change", $0.id), isCurrent: $0.id == school)
        }
        schools = links.count < 2 ? nil : LinkRow(visit.tr("Schools"), links)
        state = change.isBegun ? change.state.rawValue : "unbegun"
        (year, isHeard, tally) = (change.year, change.results != nil, desk.tally)
        day = isApplied || change.state == .scheduled ? change.day : nil
        notice =
            visit.query(YearChangeRoutes.kept).map { visit.tr("Pupils who were moved after the change stay where they are: %@.", $0) }
            ?? (visit.isAsked(.saved) ? visit.tr("The services are asked again. Open this page anew in a minute.") : nil)
        sentence = Self.sentence(about: change, visit)
        steps = YearStep.all(of: desk, isJournalDone: done.contains(.journal), visit)
        let first = Part(service: "identity", title: visit.tr("Classes, people and sign-ins"), isDone: true, fragment: nil)
        let others = YearPartner.allCases.map { partner in
            let isDone = done.contains(partner)
            return Part(
                service: partner.rawValue, title: partner.title(visit), isDone: isDone,
                fragment: isDone && isApplied ? partner.line(of: school) : nil)
        }
        parts = hasRun ? [first] + others : []
        let isScheduled: Bool = change.state == .scheduled
        preparing = (isScheduled ? YearPartner.allCases : []).map {
            Part(service: $0.rawValue, title: $0.title(visit), isDone: false, fragment: $0.line(of: school))
        }
        let hasNewcomers: Bool = isScheduled && (desk.tally?.coming ?? 0) > 0
        invitations = hasNewcomers && visit.sections.contains("invitations") ? "/identity/invitations" : nil
        isFollowed = hasRun && others.allSatisfy(\.isDone)
        let labels = NameLabels(open.map { .init($0.id, $0.name, className: $0.className) })
        awaiting = open.map { pupil in
            func order(_ kind: OrderKind) -> String {
                Routes.address("/identity/schools/{school}/orders/new", school, query: ["kind": kind.rawValue, "pupil": pupil.id])
            }
            return Awaiting(
                id: pupil.id, name: "\(labels.label(of: pupil.id, pupil.name)), \(pupil.className)",
                passed: order(pupil.isFinishing ? .graduation : .promotion),
                failed: order(.repeating), pupilPage: Routes.address("/identity/people/{person}", pupil.id))
        }
        orders = day == nil ? nil : Routes.address("/identity/schools/{school}/orders", school)
        beginning = change.isBegun ? nil : Routes.address("/identity/schools/{school}/year-change", school)
        withdrawal = change.state == .scheduled ? Routes.address("/identity/schools/{school}/year-change/withdrawal", school) : nil
        undoing =
            isApplied && change.results?.hasNewMarks != true
            ? Routes.address("/identity/schools/{school}/year-change/undoing", school) : nil
        let isWaiting = hasRun ? !isFollowed : change.isBegun && !isHeard
        reminder = isWaiting ? Routes.address("/identity/schools/{school}/year-change/reminder", school) : nil
    }

    private static func sentence(about change: YearChange, _ visit: Visit) -> String {
        let day = visit.format.date(change.expectedDay, thisYear: 0)
        return switch change.state {
        case .prepared where !change.isBegun:
            visit.tr("Everything is proposed; you correct only the exceptions. Preparing changes nothing for anybody.")
        case .prepared: visit.tr("It is being prepared. Nothing has changed for anybody yet.")
        case .scheduled: visit.tr("The pupils go into their new classes on %@, by themselves. Until then everything can be corrected.", day)
        case .applied where change.results?.hasNewMarks == true:
            visit.tr("The pupils are in their new classes from %@. The new year has marks, so this cannot be undone.", day)
        case .applied where !visit.mentionsMarks: visit.tr("The pupils are in their new classes from %@.", day)
        case .applied: visit.tr("The pupils are in their new classes from %@. It can be undone until the new year's first mark.", day)
        case .undone: visit.tr("The change is undone: the pupils are in their former classes. Correct it and apply it again.")
        }
    }
}

/// A pupil whom the latest change of year has left in his class for an autumn examination, and about whom no order has decided since.
struct AwaitingPupil: Sendable {
    let id: UUID
    let name: PersonName
    let className: ClassName
    let isFinishing: Bool

    static func all(at school: UUID, in tx: borrowing Transaction) throws -> [AwaitingPupil] {
        try tx.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, k.grade, k.letter,
                exists (select from jsonb_array_elements(c.class_steps) step
                    where (step ->> 'fromClassID')::uuid = k.id and step ->> 'toClassID' is null) as is_finishing
            from (select id, day_on, class_steps from year_change where school_id = \(school) and state = 'applied' order by year desc limit 1) c
                join year_change_step s on s.change_id = c.id and s.is_awaiting
                join pupil u on u.person_id = s.person_id and u.school_id = \(school) and not u.ended
                join class k on k.id = u.class_id join class f on f.id = s.from_class_id and f.grade = k.grade join person p on p.id = u.person_id
            where not exists (
                select from order_line l
                where l.person_id = p.id and l.state in ('ahead', 'done') and l.kind <> 'otherClass' and l.effective_on >= c.day_on)
            order by k.grade, k.letter, \(SQL.nameOrder(of: "p"))
            """
        ) { try AwaitingPupil(id: $0["id"], name: $0.name(), className: $0.className(), isFinishing: $0["is_finishing"]) }
    }
}

extension YearPartner {
    fileprivate func title(_ visit: Visit) -> String {
        switch self {
        case .journal: visit.tr("Journal and groups")
        case .ledger: visit.tr("Accounts and subsidies")
        case .canteen: visit.tr("Meals and rations")
        case .access: visit.tr("Cards and textbooks")
        case .notifier: visit.tr("Announcements and letters")
        }
    }

    fileprivate func line(of school: UUID) -> String {
        switch self {
        case .journal: Routes.address("/journal/schools/{school}/year-change/line", school)
        case .ledger: Routes.address("/ledger/schools/{school}/year-change/line", school)
        case .canteen: Routes.address("/canteen/schools/{school}/year-change/line", school)
        case .access: Routes.address("/access/schools/{school}/year-change/line", school)
        case .notifier: Routes.address("/notifier/schools/{school}/year-change/line", school)
        }
    }
}
