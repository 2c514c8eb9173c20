import Events
import Foundation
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
        /// By pupil.
        let place = Input.line("place-{row}", maximumLength: 36)
            .converted(.tr("Choose one."), read: { Place($0) }, written: { $0.text }).optional
        /// By group; empty for nobody.
        let teacher = Input.identifier("teacher-{row}").explained(.tr("Choose a teacher of the school.")).optional
        /// What the page showed in one of the two, by its name.
        let was = Input.line("was-{row}", maximumLength: 36).optional
    }

    /// Where a pupil is put.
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

    /// Makes a merged class, a club or a course; whole classes and their parts have places of their own.
    struct Founding: Inputs {
        /// Sent again with it, it is the same group.
        let token = Input.identifier("id").optional
        let kind = Input.choice("kind", .tr("What it is"), of: [GroupKind.merged, .club, .course]) { .tr($0.english) }
        let title = GroupInputs.title.assisted(placeholder: .verbatim("10А + 10Б"))
        let subject = GroupInputs.subject
        let classes = Input.identifier("class").many
    }

    /// Names a teacher.
    struct Appointing: Inputs {
        let teacher = Input.identifier("teacher", .tr("Teacher"))
        /// Asked where the group has none.
        let subject = GroupInputs.subject
        let from = GroupInputs.from
    }

    /// Adds pupils.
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
    /// What a teacher who is taken out has taught.
    static let taughtSubject = Input.storedName("subject")

    private static let subject = Input.line("subject", .tr("Subject"), maximumLength: 80)
    /// Within a year, so that a slip of the finger does not move a class to another century.
    private static let from = Input.day("from", .tr("From which day")).within(days: -400...400)
}
