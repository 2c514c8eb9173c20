/// What the bridge tells an installer, as the `problem` of a device's status. It never quotes a body, which may hold anything.
enum BridgeProblem: Sendable, Equatable {
    case unreadableCall, callTooLarge
    case unreadableRecords(Int)
    case outdatedRecords(Int)
    case oldRecordsWithoutTime(Int)
    case accessControlMode, unknownTable
    case unknownAccessPoint(Int64?)
    /// The kinds of PERCo-Web's events that look like passages, and are not taken for such.
    case uncountedEvents([Int64])
    case full, additionsRefused, removalsRefused, commandRefused, noConfirmation

    /// The problem's English text, which `ru.po` translates.
    var english: String {
        switch self {
        case .unreadableCall: "The bridge could not read a call of the device."
        case .callTooLarge: "A call of the device was too large for the bridge."
        case .unreadableRecords: "Unreadable records were left out: %@."
        case .outdatedRecords: "Records older than 45 days were left out: %@. If they are new, set the clock."
        case .oldRecordsWithoutTime: "Records with a reset clock were not counted: %@."
        case .accessControlMode: "The terminal is in the mode A&C PUSH instead of T&A PUSH."
        case .unknownTable: "The terminal sends records of an unknown kind. They are not acknowledged."
        case .unknownAccessPoint: "The bridge does not know access point %@: it is not registered, or not in the bridge's file."
        case .uncountedEvents:
            "Events with a card and a change of zone were not counted: %@. If they are passages, add them to perco.events."
        case .full: "The terminal is full: some cards do not open."
        case .additionsRefused: "The device does not take some cards, so they do not open. Its memory may be full."
        case .removalsRefused: "The device does not remove some cards, so they may still open."
        case .commandRefused: "The device refuses a command to clear its cards or to change its mode."
        case .noConfirmation: "The device calls, but does not confirm commands. The answers may be getting lost."
        }
    }
}
