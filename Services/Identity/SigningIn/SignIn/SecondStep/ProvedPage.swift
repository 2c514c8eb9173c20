import Web

/// The page after a successful re-authentication, whose button repeats the interrupted request.
///
/// A redirect would carry the password to the other service.
struct ProvedPage: Page {
    struct Value: Encodable, Sendable {
        let name: String
        let value: String
    }

    static let template = "second-factor/proved"
    let title: String
    let section = ""
    let to: String
    let back: String
    let act: String
    let isDownload: Bool
    let values: [Value]

    init(_ visit: Visit, to: String, back: String, waiting: String) {
        title = visit.tr("One step is left")
        self.to = SignInRoutes.local(to) ?? "/"
        self.back = SignInRoutes.local(back) ?? "/"
        act = visit.tr(GraveAct.title(at: self.to) ?? "Finish what you began")
        isDownload = waiting.isEmpty
        values = Form(encoded: waiting).values.sorted { $0.key < $1.key }.flatMap { name, texts in
            texts.map { Value(name: name, value: $0) }
        }
    }
}
