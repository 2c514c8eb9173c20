import Web

extension PresenceCheck {
    func title(_ visit: Visit) -> String {
        switch self {
        case .forbidden: visit.tr("Enrolment forbidden")
        case .name: visit.tr("Confirmation by full name")
        case .codeWord: visit.tr("Confirmation by code word")
        }
    }

    func sentence(_ visit: Visit) -> String {
        switch self {
        case .forbidden: visit.tr("New applications come from your own account only.")
        case .name: visit.tr("Where you have applied before, the certificate's number and the child's name are enough. Not recommended.")
        case .codeWord: visit.tr("You have to be there and say the word. Recommended.")
        }
    }
}
