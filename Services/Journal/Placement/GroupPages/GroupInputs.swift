import Events
import Foundation
import JournalCore
import Kernel
import Web

/// The fields of the forms about groups.
enum GroupInputs {
    /// Divides a class for a subject.
    struct Dividing: Inputs {
        static let counts = 2...4

        let subject = GroupInputs.subject
        let count = Input.whole("count", .tr("How many groups"), in: counts)
        let deal = Input.choice("deal", .tr("Who goes where"), of: [FirstDeal.bySurname, .byGender, .nobody]) { deal in
            switch deal {
            case .bySurname: .tr("in equal parts, by surname")
            case .byGender: .tr("boys and girls")
            case .nobody: .tr("I place everybody myself")
            }
        }
        let otherClass = Input.identifier("with", .tr("Together with another class")).optional
        let from = GroupInputs.from
    }

    /// Who is in which group of a division, and who teaches there.
    struct Placing: Inputs {
        let subject = Input.storedName("subject")
        let from = GroupInputs.from
        /// Each pupil's group; `{row}` is the pupil's ID.
        let place = Input.line("place-{row}", maximumLength: 36)
            .converted(.tr("Choose one."), read: { Place($0) }, written: { $0.text }).optional
        /// Each group's teacher, empty for none; `{row}` is the group's ID.
        let teacher = Input.identifier("teacher-{row}").explained(.tr("Choose a teacher of the school.")).optional
        /// The value that the page showed in a `place` or `teacher` field; `{row}` is that field's name.
        let was = Input.line("was-{row}", maximumLength: 36).optional
    }

    /// The group that a pupil is put in, or none.
    enum Place: Equatable {
        case group(UUID)
        case nowhere

        init?(_ text: String) {
            guard let place = text == Place.nowhere.text ? .nowhere : UUID(uuidString: text).map(Place.group) else { return nil }
            self = place
        }

        var groupID: UUID? { if case .group(let id) = self { id } else { nil } }
        var text: String { groupID?.text ?? "none" }
    }

    /// What a new group is: its kind and its purpose in one choice.
    enum NewKind: String, CaseIterable {
        case merged, club, course, extendedDay

        var kind: GroupKind { GroupKind(rawValue: rawValue) ?? .club }
        var purpose: GroupPurpose? { self == .extendedDay ? .extendedDay : GroupPurpose(stored: nil, kind: kind) }
    }

    /// The fields that create a merged class, a club or a course. Whole classes and subgroups are created elsewhere.
    struct Founding: Inputs {
        /// The form's idempotency token: sending the form twice creates one group.
        let token = Input.identifier("id").optional
        let kind = Input.choice("kind", .tr("What it is"), of: NewKind.allCases) { .tr($0.purpose?.english ?? $0.kind.english) }
        let title = GroupInputs.title.assisted(placeholder: .verbatim("10А + 10Б"))
        let subject = GroupInputs.subject.optional
        let classes = Input.identifier("class").many
    }

    /// The fields that appoint a teacher to a group.
    struct Appointing: Inputs {
        let teacher = Input.identifier("teacher", .tr("Teacher"))
        /// The subject to teach; asked only if the group has no subject of its own.
        let subject = GroupInputs.subject
        let from = GroupInputs.from
    }

    /// The fields that add pupils to a group.
    struct Joining: Inputs {
        let pupils = Input.identifier("pupil").many
        let from = GroupInputs.from
        /// The class whose pupils the page offered.
        let home = Input.identifier("home").optional
    }

    static let dividing = Dividing()
    static let placing = Placing()
    static let founding = Founding()
    static let appointing = Appointing()
    static let joining = Joining()
    static let title = Input.line("title", .tr("What it is called"), maximumLength: 80)
    /// The class whose pupils a group's page offers.
    static let offeredClass = Input.identifier("class")
    /// The subject from which a teacher is dismissed.
    static let taughtSubject = Input.storedName("subject")

    static let subject = Input.line("subject", .tr("Subject"), maximumLength: 80)
    /// The day from which a change applies. It is limited to about a year from today, to catch a mistyped year.
    private static let from = Input.day("from", .tr("From which day")).within(days: -400...400)
}
