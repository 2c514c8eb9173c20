import Kernel
import Web

/// How states of applications and contracts are called on pages.
enum ContractWords {
    static func tag(_ state: StudyTerm.State, _ visit: Visit) -> Tag {
        switch state {
        case .awaiting: .wait(visit.tr("waits for your answer or for seven days"))
        case .accepted: .plain(visit.tr("accepted, waits for the beginning"))
        case .active: .plain(visit.tr("in force"))
        case .finished: .plain(visit.tr("completed"))
        case .terminated: .plain(visit.tr("terminated"))
        case .refused: .plain(visit.tr("refused"))
        }
    }

    static func tag(_ state: StudyApplication.State, _ visit: Visit) -> Tag {
        switch state {
        case .filed: .wait(visit.tr("filed, waits for the organisation"))
        case .confirmed: .plain(visit.tr("application confirmed"))
        case .rejected: .alarm(visit.tr("application rejected"))
        case .withdrawn: .plain(visit.tr("application withdrawn"))
        }
    }

    /// `1 сентября – 31 декабря 2025`: the year where it is not this one.
    static func days(_ first: Day, _ last: Day, _ visit: Visit) -> String {
        let year = visit.today.year
        return "\(visit.format.date(first, thisYear: year)) – \(visit.format.date(last, thisYear: year))"
    }

    /// What came of a form.
    enum Outcome: String, CaseIterable {
        case applied, withdrawn, refused, terminated, over, rated, activated
        case confirmed, rejected, decided, inactive, full, learns, ended, closed
    }

    static let outcome = Input.choice("done", of: Outcome.allCases)

    /// What an address behind a form says when it was done.
    static func done(_ visit: Visit) -> String? {
        switch visit.query(outcome) {
        case .applied: visit.tr("The application is with the organisation.")
        case .withdrawn: visit.tr("The application is withdrawn.")
        case .refused: visit.tr("You have refused. The place is free for others.")
        case .terminated: visit.tr("Study is over as of today.")
        case .over: visit.tr("There is nothing left to end.")
        case .rated: visit.tr("Thank you, your rating is saved.")
        case .activated: visit.tr("The certificate is activated, the settings are saved.")
        case .confirmed: visit.tr("The child is enrolled.")
        case .rejected: visit.tr("The application is rejected, the family reads why.")
        case .decided: visit.tr("Somebody has decided about this application already.")
        case .inactive: visit.tr("The family has not activated the certificate: the child cannot be enrolled yet.")
        case .full: visit.tr("There is no free place in this group.")
        case .learns: visit.tr("The child has a contract with this group already.")
        case .ended: visit.tr("The period of this group is over.")
        case .closed: visit.tr("The contract is terminated.")
        case nil: nil
        }
    }
}
