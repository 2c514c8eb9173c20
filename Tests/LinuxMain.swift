import Testing

/// The entry point of the tests. SwiftPM would write one from the index store, which `deploy/swift` does not make.
@main struct Runner {
    static func main() async { await Testing.__swiftPMEntryPoint() as Never }
}
