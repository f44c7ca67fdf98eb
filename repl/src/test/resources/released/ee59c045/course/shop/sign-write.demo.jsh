/await
