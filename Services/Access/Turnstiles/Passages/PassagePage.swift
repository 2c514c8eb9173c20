import Directory
import Foundation
import Kernel
import Postgres
import Web

/// One passage as the guard sees it: the form that corrects it, and who has changed it, when and why.
struct PassagePage: Page {
    struct Correction: Encodable, Sendable, Equatable {
        let change: String
        let why: String
        let who: String
        let when: String
    }

    struct Other: Encodable, Sendable, Equatable {
        let text: String
        let address: String
    }

    static let template = "passages/show"
    let title: String
    let section = "gate"
    let what: String
    let state: Tag?
    let isTakenBack: Bool
    let done: String?
    let back: String
    let action: String
    let direction: Field
    let time: Field
    let reason: Field
    /// Newest first.
    let corrections: [Correction]
    let others: [Other]
}

extension PassagePage {
    static let done = Input.choice("done", of: CorrectPassage.Outcome.allCases)

    static func address(school: UUID, passage: UUID) -> String {
        Routes.address("/access/schools/{school}/passages/{passage}", school, passage)
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let id = try visit.uuid("passage")
        let form = try await FormRenderer(for: visit, errors: errors)
        let read = try await database.read { try Read(passage: id, at: school, in: $0) }
        let passage = read.passage
        let format = visit.format
        func said(_ direction: Direction?, _ time: Date, isUnknown: Bool) -> String {
            if isUnknown { return direction == .left ? visit.tr("exit, time unknown") : visit.tr("entry, time unknown") }
            return direction == .left ? visit.tr("exit at %@", format.time(time)) : visit.tr("entry at %@", format.time(time))
        }
        func said(_ passage: Passage) -> String { said(passage.direction, passage.occurredAt, isUnknown: passage.isTimeUnknown) }
        let name = read.people[passage.personID]?.name.listed ?? KeptBook.nobody
        title = read.className.map { "\(name), \($0)" } ?? name
        what = "\(format.longDate(passage.day)), \(said(passage)), \(passage.place)"
        state = passage.isEnded ? .alarm(visit.tr("does not count")) : passage.isCorrected ? .plain(visit.tr("corrected")) : nil
        isTakenBack = passage.isEnded
        done = visit.query(Self.done).map {
            switch $0 {
            case .corrected: visit.tr("The passage is corrected.")
            case .takenBack: visit.tr("The passage counts no more.")
            case .unchanged: visit.tr("Nothing has changed: the passage is so already.")
            }
        }
        back = Routes.address("/access/schools/{school}/inside", school)
        action = Self.address(school: school, passage: id)
        direction = form.field(PassageForm.inputs.direction, passage.direction)
        time = form.field(PassageForm.inputs.time, passage.isTimeUnknown ? nil : visit.zone.timeOfDay(of: passage.occurredAt))
        reason = form.field(PassageForm.inputs.reason)
        corrections = read.corrections.enumerated().reversed().map { place, one in
            let was = said(one.wasDirection, one.wasAt, isUnknown: one.wasTimeUnknown)
            let now = said(one.direction, one.occurredAt, isUnknown: one.wasTimeUnknown && one.occurredAt == one.wasAt)
            let change =
                if one.isTakenBack {
                    visit.tr("Taken back: %@", was)
                } else if place > 0, read.corrections[place - 1].isTakenBack {
                    visit.tr("Counts again: %@", now)
                } else {
                    visit.tr("Was %@, is %@", was, now)
                }
            return Correction(
                change: change, why: one.reason, who: read.people[one.madeBy]?.name.initials ?? KeptBook.nobody,
                when: format.moment(one.madeAt, now: visit.now))
        }
        others = read.others.map {
            Other(text: "\(said($0)), \($0.place)", address: Self.address(school: school, passage: $0.id))
        }
    }

    private struct Read: Sendable {
        let passage: Passage
        let corrections: [PassageCorrection]
        let others: [Passage]
        let people: [UUID: PersonRecord]
        let className: ClassName?

        init(passage id: UUID, at school: UUID, in tx: borrowing Transaction) throws {
            guard let found = try Passage.shown(id, at: school, in: tx) else { throw Problem.notFound }
            passage = found
            corrections = try PassageCorrection.of(passage: id, in: tx)
            others = try Passage.of([found.personID], from: found.day, to: found.day, in: tx).filter {
                $0.id != id && $0.schoolID == school
            }
            people = try Directory.people([found.personID] + corrections.map(\.madeBy), in: tx)
            // Where he has gone since is not this school's business.
            let present = try Directory.child(found.personID, in: tx).flatMap { $0.schoolID == school ? $0.className : nil }
            className = try Directory.attending(school, among: [found.personID], on: found.day, in: tx).first?.className ?? present
        }
    }
}
