/// Fields of the profile that were not taken.
struct ProfileRefused: Error, Equatable {
    let fields: [String: FieldMessage]
}
