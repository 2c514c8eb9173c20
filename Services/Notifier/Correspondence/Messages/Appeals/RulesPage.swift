import Web

/// «Правила пользования личным кабинетом»: what the cabinet is, and how the log of appeals works (MS-12). Anybody may read them.
struct RulesPage: Page {
    static let template = "appeals/rules"
    let title: String
    let section = "appeals"
    /// Within how many days an appeal is answered.
    let term: String

    init(for visit: Visit) {
        title = visit.tr("Terms of use")
        term = visit.tr("It is answered within %@ days.", Appeal.term)
    }
}
